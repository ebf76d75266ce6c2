import Curriculum
import Foundation
import Languages

/// Submitted sources beside today's version of their exercise, which may have changed since they were written.
package struct ExerciseSubmission {
  private let language: any ProgrammingLanguage
  private let moduleFolder: String
  private let starter: [String: Data]
  private let fixed: [String: Data]
  /// The submitted files, under today's name of the module.
  private var own: [String: Data] = [:]

  /// Nil if the suite is not an exercise.
  package init?(_ sources: [String: Data], for suite: Suite) {
    guard let exercise = suite.exercise else { return nil }
    language = ProgrammingLanguages.of(sources: sources.keys)
    moduleFolder = language.layout.folder(ofModule: exercise.module)
    starter = exercise.starters[language.id, default: [:]]
    fixed = exercise.fixedFiles(in: language)
    for (path, content) in sources { add(content, at: path) }
  }

  private mutating func add(_ content: Data, at path: String) {
    let parts = path.split(separator: "/", maxSplits: 2).map(String.init)
    guard !path.hasPrefix(moduleFolder), parts.count == 3 else {
      own[path] = content
      return
    }
    let module = (moduleFolder as NSString).lastPathComponent
    let renamed = String(data: content, encoding: .utf8).map {
      language.layout.renamingModule($0, parts[1], module)
    }
    own[moduleFolder + parts[2]] = renamed.map { Data($0.utf8) } ?? content
  }

  /// What is built: the student's files with the course's fixed files, and the starter of each program that they lack.
  var gradedFiles: [String: Data] { own.merging(missingPrograms) { $1 }.merging(fixed) { $1 } }

  /// Whether the student has changed nothing that is theirs to write.
  var isStarter: Bool {
    !own.isEmpty
      && own.allSatisfy { fixed[$0.key] != nil || starter[$0.key]?.codeLines == $0.value.codeLines }
  }

  /// The names of the course's files that this code was not written for.
  package var differingFiles: [String] {
    let edited = fixed.filter {
      $0.key.hasPrefix(moduleFolder) && own[$0.key]?.codeLines != $0.value.codeLines
    }
    // A submission has no entry point, so only the names that it lacks show that its own was different.
    let fitsEntryPoint =
      missingPrograms.isEmpty && starter.values.allSatisfy { missingNames(declaredIn: $0).isEmpty }
    let paths = Array(edited.keys) + (fitsEntryPoint ? [] : Array(entryPoint.keys))
    return paths.map { ($0 as NSString).lastPathComponent }.sorted()
  }

  private var entryPoint: [String: Data] { fixed.filter { !$0.key.hasPrefix(moduleFolder) } }

  /// The starter's files that the entry point needs, and that the submission lacks.
  private var missingPrograms: [String: Data] {
    starter.filter { path, content in
      guard own[path] == nil, fixed[path] == nil else { return false }
      // Where files are modules, a declaration must also be in the right one.
      let needed =
        language.isInterpreted ? entryPointNames(declaredIn: content) : missingNames(declaredIn: content)
      return !needed.isEmpty
    }
  }

  private func missingNames(declaredIn file: Data) -> Set<Substring> {
    let names = entryPointNames(declaredIn: file).subtracting(fixed.values.flatMap(Self.declaredNames))
    return names.isEmpty ? [] : names.subtracting(own.values.flatMap(Self.words))
  }

  private func entryPointNames(declaredIn file: Data) -> Set<Substring> {
    Set(Self.declaredNames(in: file)).intersection(entryPoint.values.flatMap(Self.words))
  }

  private static func declaredNames(in file: Data) -> [Substring] {
    file.codeLines.compactMap {
      $0.prefixMatch(of: /(?:public |final )*(?:class|struct|enum|def|func|type) (\w+)/)?.1
    }
  }

  private static func words(in file: Data) -> [Substring] {
    String(decoding: file, as: UTF8.self).split { !$0.isLetter && !$0.isNumber && $0 != "_" }
  }
}
