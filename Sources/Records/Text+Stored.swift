import Foundation
import GRDB
import Localization

/// A message is stored as its English string, with its template beside it.
extension Text {
  /// Restores a message. It stays English if its template is missing, is damaged or says something else.
  init(stored english: String, template: String?) {
    let decoded = template.flatMap { try? JSONDecoder().decode(Text.self, from: Data($0.utf8)) }
    self = decoded.flatMap { $0.english == english ? $0 : nil } ?? Text(verbatim: english)
  }

  /// The template and its arguments as JSON; nil if the message is only data.
  var storedTemplate: String? {
    guard values != [english], let json = try? JSONEncoder(texts: .templates).encode(self) else { return nil }
    return String(decoding: json, as: UTF8.self)
  }
}

extension Row {
  /// The message in the columns `message` and `messageTemplate`.
  var storedMessage: Text? {
    (self["message"] as String?).map { Text(stored: $0, template: self["messageTemplate"]) }
  }
}
