import ArgumentParser
import Localization

extension ValidationError {
  /// Creates an error in the course's language. Options are validated before their command opens the course.
  init(translating text: Text) {
    Lab.useCourseLanguage()
    self.init(text.localized)
  }
}
