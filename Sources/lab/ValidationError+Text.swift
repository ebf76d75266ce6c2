import ArgumentParser
import Localization
import StudentCommands

extension ValidationError {
  /// Creates an error in the course's language. Options are validated before their command opens the course.
  init(translating text: Text) {
    Lab.context.useCourseLanguage()
    self.init(text.localized)
  }
}
