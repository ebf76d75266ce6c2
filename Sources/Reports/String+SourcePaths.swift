extension String {
  /// The text with `folder` before each path that starts with `Sources/`, so that the path works from the current folder.
  package func locatingSources(in folder: String) -> String {
    replacing(/(^|[\s(])Sources\//.anchorsMatchLineEndings()) { "\($0.output.1)\(folder)Sources/" }
  }
}
