/// Where a language keeps a week's files. Paths are in the week's folder.
public struct SourceLayout: Sendable {
  /// The folder of its files inside a week's starter, `Solutions` and `Tests`; nil if they are at the top.
  public let subfolder: String?
  /// "Sources/"
  public let sourceFolder: String
  /// "Tests/"
  public let testFolder: String
  /// ".swift"
  public let sourceSuffix: String
  /// What starts a comment.
  public var lineComment: String = "//"
  /// What starts a declaration's documentation.
  package var docComment: String = "///"
  /// The words that come before the name of a function or a property where it is declared.
  package var functionKeywords: Set<String> = ["func", "var"]
  /// The file in an exercise's module that has its requests and replies.
  package var contractFile: String = "Contract.swift"
  /// The folder of the contract, if that is a package of its own beside the student's.
  package var contractFolder: String?
  /// The names that the student's module cannot have.
  package var reservedNames: Set<String> = []
  /// Returns a source file's text for another name of its own module. Swift's files do not mention that name.
  package var renamingModule: @Sendable (_ text: String, _ old: String, _ new: String) -> String = {
    text, _, _ in text
  }
  /// The file that editors and test runners read: "Package.swift".
  public let manifest: String
  /// The names of folders that its tools generate. They are never read, copied or submitted.
  public let generatedFolders: Set<String>
  /// How the name of a built program ends.
  package let programSuffix: String
  let moduleName: @Sendable (String) -> String
  let entryPointName: @Sendable (any WeekPackage) -> String
  /// Whether a path with the source suffix is nevertheless no source file.
  var isLeftOut: @Sendable (String) -> Bool = { _ in false }

  /// Whether a file is code, wherever it is.
  package func isSource(_ path: String) -> Bool { path.hasSuffix(sourceSuffix) && !isLeftOut(path) }

  /// Whether a path is in the entry point or in the contract's own folder, which both stay the course's.
  package func isProvided(_ path: String, in suite: any WeekPackage) -> Bool {
    path.hasPrefix(entryPoint(of: suite)) || contractFolder.map(path.hasPrefix) == true
  }

  /// The folders of the student's own code: "Sources/Raft/".
  public func moduleFolders(of suite: any WeekPackage) -> [String] {
    suite.modules.map(folder(ofModule:))
  }

  /// The folder of one module.
  package func folder(ofModule name: String) -> String {
    moduleName(name).isEmpty ? sourceFolder : sourceFolder + moduleName(name) + "/"
  }

  /// The course's file that names the nodes, or its folder with a trailing slash.
  public func entryPoint(of suite: any WeekPackage) -> String { sourceFolder + entryPointName(suite) }

  /// Whether a file is part of the code that is graded.
  public func isStudentSource(_ path: String, of suite: any WeekPackage) -> Bool {
    isSource(path) && moduleFolders(of: suite).contains(where: path.hasPrefix)
  }
}
