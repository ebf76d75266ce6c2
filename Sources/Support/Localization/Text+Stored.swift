import Foundation

/// A message is stored as its English string, with its template beside it.
extension Text {
  /// Restores a message. It stays English if its template is missing, is damaged or says something else.
  package init(stored english: String, template: String?) {
    let decoded = template.flatMap { try? JSONDecoder().decode(Text.self, from: Data($0.utf8)) }
    self = decoded.flatMap { $0.english == english ? $0 : nil } ?? Text(verbatim: english)
  }

  /// The template and its arguments as JSON; nil if the message is only data.
  package var storedTemplate: String? {
    guard values != [english], let json = try? JSONEncoder(texts: .templates).encode(self) else { return nil }
    return String(decoding: json, as: UTF8.self)
  }
}
