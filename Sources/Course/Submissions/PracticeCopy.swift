/// A copy of a week with a deliberate bug. It is never graded, even if a student hands in their whole course folder.
package enum PracticeCopy {
  /// The file beside the week's folder that marks it.
  package static let markerName: String = "HUNT.md"

  /// Whether a week's folder in a submission is one.
  static func isOne(_ root: String, in submitted: SubmittedFiles) -> Bool {
    let parents = root.split(separator: "/").dropLast()
    return parents.dropLast().last == "hunts"
      && submitted.files[parents.joined(separator: "/") + "/" + markerName] != nil
  }
}
