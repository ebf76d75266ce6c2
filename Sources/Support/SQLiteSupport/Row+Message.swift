import GRDB
import Localization

extension Row {
  /// The message in the columns `message` and `messageTemplate`.
  package var storedMessage: Text? {
    (self["message"] as String?).map { Text(stored: $0, template: self["messageTemplate"]) }
  }
}
