import CourseFiles
import Localization

/// Why a folder cannot be used as a course folder. Nothing was changed in any of these cases.
public enum CourseError: Error, Sendable, Equatable, TextConvertible {
  /// Neither this folder nor one above it is a course folder. The message suggests starting `firstUnit`.
  case notACourse(folder: String, firstUnit: String? = nil)
  /// `lab`'s own sources are no place for a course.
  case ownSources(folder: String)
  /// A repository is a single week, and no course folder is around it.
  case weekAlone(folder: String, week: String)
  /// The file of versions is not what `lab` wrote.
  case damaged(file: String)
  /// A newer `lab` made the folder.
  case newer(made: String, this: String)
  case notStarted(week: String, folder: String)
  /// The week was started in another programming language.
  case otherLanguage(week: String, started: String, wanted: String)
  /// A file has the name of a folder that is needed, or a folder that of a file.
  case inTheWay(path: String, isFolder: Bool)

  public var text: Text {
    switch self {
    case .notACourse(let folder, let firstUnit):
      """
      this is not a course folder, and none of the folders above it is: \(folder)
      Go to your course folder, or make one here with: lab start \(firstUnit ?? CourseFiles.introduction)
      """
    case .ownSources(let folder):
      """
      \(folder) is lab's own source folder. Make an empty folder for the course and type there: lab start \(CourseFiles.introduction)
      """
    case .weekAlone(let folder, let week):
      """
      \(folder) has the code of \(week), but is not in a course folder. Move it into an empty folder, name it \(week), \
      and type the command again there.
      """
    case .damaged(let file):
      """
      \(file) is damaged: it should hold the versions of this course as JSON. Nothing was changed.
      Move it away and type `lab start \(CourseFiles.firstWeek)` here: it writes a new one and leaves your files as they are.
      """
    case .newer(let made, let this):
      "this course folder was made by a newer lab (\(made)); this is \(this). Install the newer one."
    case .notStarted(let week, let folder):
      "\(week) has not been started in \(folder). Type: lab start \(week)"
    case .otherLanguage(let week, let started, let wanted):
      """
      \(week) was started in \(started), so nothing was changed. To start again in \(wanted), move \(week)/ out of \
      the course folder and type: lab start \(week) --\(wanted.lowercased())
      """
    case .inTheWay(let path, let isFolder):
      isFolder
        ? "\(path) is a folder; a file of that name is needed. Move the folder away."
        : "\(path) is a file; a folder of that name is needed. Move the file away."
    }
  }
}
