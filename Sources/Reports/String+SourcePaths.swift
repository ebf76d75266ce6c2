import Runner

extension String {
  /// The text with `folder` before each path in a week's source folder, so that the path works from the current folder.
  package func locatingSources(in folder: String) -> String {
    replacing(/(^|[\s(])([A-Za-z]+\/)/.anchorsMatchLineEndings()) { match in
      let isSource = ProgrammingLanguages.all.contains { $0.layout.sourceFolder == match.output.2 }
      return "\(match.output.1)\(isSource ? folder : "")\(match.output.2)"
    }
  }
}
