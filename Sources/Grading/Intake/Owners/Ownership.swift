import GradebookDatabase

/// Whose a file is.
enum Ownership {
  /// What identified the owners.
  enum Basis: String {
    case hand = "assigned by hand"
    case id
    case idWithoutZeros = "id without leading zeros"
    case canvasID = "Canvas id"
    case moodleID = "Moodle participant"
    case login
    case gradescope = "Gradescope"
    case team
    case formerTeam = "its team when it was graded"
    case name
    case author = "the author in the archive"
    case token = "the token of lab join"
    /// There is no roster.
    case fileName = "file name"
  }

  case known([Student], Basis)
  /// The instructor must decide. The candidates are the likely owners, if there are any.
  case uncertain(reason: String, candidates: [Student])
  /// The instructor has decided that it is not graded.
  case ignored(reason: String)

  var students: [Student] { if case .known(let students, _) = self { students } else { [] } }
}
