import LabKit
import Localization

extension ConsumerGroup: TextConvertible {
  /// The group's name with its topic.
  public var text: Text { "\(name) of \(topic)" }
}
