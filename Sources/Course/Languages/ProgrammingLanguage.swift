import Foundation
import Platform
import Runner

/// A language in which students write nodes.
public protocol ProgrammingLanguage: ProgramRuntime {
  /// "Swift". Settings, flags and handouts use it in lower case.
  var name: String { get }
  /// Where a week's files are.
  var layout: SourceLayout { get }
  /// Its name in JPlag's `-l` option.
  var jplagName: String { get }
  /// Whether a release build differs from a debug build.
  var hasOptimisedBuild: Bool { get }
  /// Whether its programs need an interpreter, which loads the engine and finds the sources at run time.
  var isInterpreted: Bool { get }
  /// The oldest release that `lab` works with.
  var minVersion: LanguageVersion { get }
  /// How the user makes `lab` use another installation, as the end of a sentence.
  var toolsSelection: String { get }
  /// The language whose contracts, passages in handouts and tests of steps it uses; nil if it has its own.
  ///
  /// A language with a base runs behind the bridge, so `lab` can neither save a node's state nor change its code.
  var base: (any ProgrammingLanguage)? { get }

  /// How a code span of its base's pages is written in this language.
  func spelling(ofBaseSpan span: String) -> String
  /// The files of a week's starter that are made from its contracts, by their paths.
  func derivedFiles(of week: any WeekPackage) throws -> [String: Data]

  /// The compiler or interpreter on this machine. Throws if there is none.
  func tools() throws -> LanguageTools
  /// Puts what builds and the visible tests need into `.lab`, unless it is up to date.
  func prepare(_ course: any Workspace) throws
  /// The folder in `.lab` with the library that nodes use.
  func library(in course: any Workspace) -> URL
  /// Compiles the library for confined builds, which cannot write into its folder.
  func precompileLibrary(in course: any Workspace) throws
  /// Renews the course folder's engine, and throws if the interpreter cannot load it. A compiled program contains the engine.
  func checkEngine(in course: any Workspace) throws
  /// Checks and builds a week, without running any of its code.
  ///
  /// - Throws: A `BuildFailure` if the code does not build.
  func build(_ job: BuildJob) throws -> BuiltProgram
  /// The uses of features that are newer than `minVersion`, as far as `lab` knows them. It runs no code, and needs no build.
  ///
  /// - Parameter paths: The user's own source files, by their paths in a week's `folder`.
  func versionNeeds(ofFiles paths: [String], in folder: URL) throws -> [VersionNeed]
  /// The small changes that can be made to the student's files. It runs none of their code.
  func mutations(_ job: BuildJob) throws -> [Mutation]

  /// Runs one of a week's visible tests, by the name that its test runner selects it with.
  ///
  /// The file gets what the test does with its last cluster. `program` builds the week, for a test that needs that.
  ///
  /// - Throws: A `BuildFailure` if the tests do not build.
  func runVisibleTest(
    _ name: String, of week: any WeekPackage, in course: any Workspace, program: () throws -> String,
    recordingTo file: URL?
  ) throws -> VisibleTestResult
  /// What the student types in the week's folder to run that test; nil if only `lab` can run it.
  func command(forVisibleTest name: String) -> String?
  /// Writes any files that its debugger needs, and returns what to type.
  func debugger(for run: DebuggedRun) throws -> DebuggerInstructions
}

extension ProgrammingLanguage {
  /// "swift"
  public var id: String { name.lowercased() }

  /// None.
  public var base: (any ProgrammingLanguage)? { nil }

  /// The span as it is.
  public func spelling(ofBaseSpan span: String) -> String { span }

  /// None.
  public func derivedFiles(of week: any WeekPackage) throws -> [String: Data] { [:] }

  /// Throws if one of `lab`'s commands needs more of this language than the bridge gives.
  package func requireNoBridge(for command: String...) throws(UsageError) {
    if base != nil { throw refusal(of: command) }
  }

  func refusal(of command: [String]) -> UsageError {
    UsageError("lab \(command.joined(separator: " ")) works only in Swift and Python, and not in \(title)")
  }

  /// Its name in a sentence.
  public var title: Text { id == ProgrammingLanguages.other.id ? "another language" : Text(verbatim: name) }

  /// Does nothing, which is right for a compiled language.
  public func checkEngine(in course: any Workspace) throws {}

  /// The layout's source folder.
  public var sourceFolder: String { layout.sourceFolder }
}

/// The languages that `lab` knows.
public enum ProgrammingLanguages {
  /// The language that every week has.
  public static let standard: any ProgrammingLanguage = SwiftLanguage()
  /// Those that can be graded. The standard one comes first.
  public static let all: [any ProgrammingLanguage] = [standard, PythonLanguage(), GoLanguage()]
  /// Any other language, with the student's own commands. It is only for practice.
  public static let other: any ProgrammingLanguage = OtherLanguage()
  /// The files that a folder in that language has at its top.
  public static let otherMarkers: [String] = OtherLanguage.markers

  /// The language with this name, in any case.
  public static func named(_ name: String) -> (any ProgrammingLanguage)? {
    all.first { $0.id == name.lowercased() }
  }

  /// The language of a built program, by the end of its name.
  public static func of(program: String) -> any ProgrammingLanguage {
    (all + [other]).last { program.hasSuffix($0.layout.programSuffix) } ?? standard
  }
}

/// A language's compiler or interpreter.
public struct LanguageTools: Sendable {
  /// Its name and version.
  public let version: String
  /// The folder that it is installed in.
  public let root: URL

  /// Its release of the language.
  public var release: LanguageVersion? { LanguageVersion(in: version) }
  /// Differs between any two installations.
  public var identity: String { "\(version) \(root.path)" }
}
