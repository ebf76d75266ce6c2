import Foundation
import Languages
import Platform
import Submissions

/// A folder or file among the paths that the instructor named, before anything is known about its owner or content.
struct FoundFile {
  /// The path as the instructor would type it.
  let path: String
  /// The name that says whose it is: its own, or that of the folder which the platform made for it.
  var name: SubmissionName
  /// Whether a platform wrote the name, and not a student who imitates one. Only then does it say when the file was sent.
  var isNamedByPlatform: Bool = false
  /// The folder that `name` came from, if it is not the file's own name.
  let folderName: String?
  /// Its own name, also if its folder's says whose it is.
  let ownName: SubmissionName
  /// Whether it has the name that `lab submit` gives to every student's archive.
  let hasGenericName: Bool
  /// Whether it is in a folder below the one that the instructor named.
  let isInSubfolder: Bool
  /// Whether it is a folder or an archive, and not a report, a screenshot or Moodle's online text.
  let canHoldCode: Bool
  /// What Gradescope's metadata says about it.
  let gradescope: GradescopeExport.Submission?
  /// Its receipt, if `lab serve` received it.
  var upload: UploadedFile?
  /// When it was last changed, according to the disk.
  let modified: Date
  /// Whether it is a git clone, whose files have the time of the clone.
  let isClone: Bool
  /// Its own name, with a fingerprint of its content.
  let contentKey: String
  /// `contentKey` with the name of the folder that it is in, because two students can have the same file in their folders.
  let keyInFolder: String

  /// Identifies it in holds and assignments, also after another download.
  var key: String { folderName == nil ? contentKey : keyInFolder }

  /// Whether its sender was logged in. Otherwise only a name that a student typed says whose it is.
  var hasAuthenticatedSender: Bool { upload != nil || isNamedByPlatform || gradescope != nil }

  /// What the gradebook calls it.
  var source: String { (folderName.map { $0 + "/" } ?? "") + (path as NSString).lastPathComponent }

  /// Lists what is at the paths.
  ///
  /// An archive is a submission, and so is a folder that holds a week. Any other folder holds submissions.
  ///
  /// - Parameter labels: The names of the weeks and assignments that the files may be for.
  static func all(in paths: [String], labels: [String]) throws -> [FoundFile] {
    var found: [FoundFile] = []
    for path in paths {
      // Only the instructor's own folder may lie behind a link.
      let target = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
      guard isFolder(target), !holdsWeek(target, labels) else {
        found.append(FoundFile(path, labels: labels, isNamedDirectly: true))
        continue
      }
      let export = try GradescopeExport(in: path)
      for entry in try entries(of: path) {
        let name = (entry as NSString).lastPathComponent
        if isSlurmFolder(entry) { continue }
        // Moodle and Gradescope make a folder for the file that was handed in.
        let inner = isFolder(entry) ? (try? entries(of: entry)) ?? [] : []
        let archives = inner.filter(SubmissionName.isArchive)
        // Beside a folder, an archive is opened only if the folder has no work.
        if archives.isEmpty || inner.contains(where: isFolder) {
          found.append(FoundFile(entry, labels: labels, gradescope: export.submissions[name]))
        } else {
          found += archives.map {
            FoundFile($0, inFolder: name, labels: labels, gradescope: export.submissions[name])
          }
        }
      }
    }
    var seen: Set<String> = []
    return found.filter { seen.insert($0.path.absolutePath).inserted }
  }

  init(
    _ path: String, inFolder folder: String? = nil, labels: [String],
    gradescope: GradescopeExport.Submission? = nil,
    isNamedDirectly: Bool = false
  ) {
    let url = URL(fileURLWithPath: path.absolutePath)
    let ownName = url.lastPathComponent
    let isFolder = Self.isFolder(path)
    self.path = path
    self.gradescope = gradescope
    self.ownName = SubmissionName(ownName, labels: labels)
    hasGenericName = SubmissionName.isGeneric(ownName, labels: labels)
    isInSubfolder = folder != nil
    folderName = folder ?? (hasGenericName ? url.deletingLastPathComponent().lastPathComponent : nil)
    let isAttachment = !isFolder && !isNamedDirectly && !SubmissionName.isArchive(ownName)
    name = SubmissionName(
      folderName ?? (isAttachment ? url.deletingPathExtension().lastPathComponent : ownName), labels: labels)
    if case .moodle(_, _, isFile: false) = name.platform {
      canHoldCode = false
    } else {
      canHoldCode = !isAttachment
    }
    modified = Self.lastChange(of: url, isFolder: isFolder)
    isClone =
      isFolder
      && ([".git"] + labels.map { $0 + "/.git" }).contains {
        FileManager.default.fileExists(atPath: path + "/" + $0)
      }
    contentKey =
      ownName.precomposedStringWithCanonicalMapping
      + (Self.fingerprint(ofFileAt: path).map { " [\($0)]" } ?? "")
    keyInFolder =
      url.deletingLastPathComponent().lastPathComponent.precomposedStringWithCanonicalMapping + "/"
      + contentKey
  }

  /// The part of a key that depends on the file's content and not on its name; nil for a folder.
  static func fingerprint(inKey key: String) -> Substring? {
    key.hasSuffix("]") && key.dropLast(13).hasSuffix(" [") ? key.suffix(13) : nil
  }

  /// Many students call their file "homework.zip", so a decision about a file depends on its content too.
  private static func fingerprint(ofFileAt path: String) -> Substring? {
    guard let attributes = try? FileManager.default.attributesOfItem(atPath: path),
      attributes[.type] as? FileAttributeType == .typeRegular, let file = FileHandle(forReadingAtPath: path)
    else { return nil }
    defer { try? file.close() }
    let start = (try? file.read(upToCount: 1 << 20)) ?? Data()
    return SHA256.hexadecimal(Data("\(attributes[.size] as? Int ?? 0)\n".utf8) + start).prefix(12)
  }

  private static func holdsWeek(_ folder: String, _ labels: [String]) -> Bool {
    func entries(of path: String) -> [String] {
      ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).map { path + "/" + $0 }
    }
    return ProgrammingLanguages.all.map(\.layout).contains { layout in
      let sources = ([folder] + labels.map { folder + "/" + $0 }).map { $0 + "/" + layout.sourceFolder }
      if layout.subfolder == nil {
        return (sources + [folder + "/" + layout.manifest]).contains(where: FileManager.default.fileExists)
      }
      // These names are also common for an instructor's scripts, so only a package of code counts.
      return sources.flatMap(entries).flatMap(entries).contains { $0.hasSuffix(layout.sourceSuffix) }
    }
  }

  /// A link is not a folder, wherever it leads.
  private static func isFolder(_ path: String) -> Bool {
    (try? FileManager.default.attributesOfItem(atPath: path))?[.type] as? FileAttributeType == .typeDirectory
  }

  private static func entries(of folder: String) throws(SubmissionRefusal) -> [String] {
    do {
      return try FileManager.default.contentsOfDirectory(atPath: folder).filter { !EntryName.isHidden($0) }
        .sorted()
        .map { (folder as NSString).appendingPathComponent($0) }
    } catch { throw .unreadable(reason: "\(folder): \(error.localizedDescription)") }
  }

  /// A folder has changed when the newest file in it has.
  private static func lastChange(of place: URL, isFolder: Bool) -> Date {
    let keys: Set<URLResourceKey> = [.contentModificationDateKey, .isRegularFileKey, .isDirectoryKey]
    guard isFolder else {
      return (try? place.resourceValues(forKeys: keys))?.contentModificationDate ?? .distantPast
    }
    var latest = Date.distantPast
    let walk = FileManager.default.enumerator(
      at: place, includingPropertiesForKeys: Array(keys), options: [.skipsHiddenFiles])
    // A submission with more files is refused when it is read.
    for _ in 0..<SubmissionLimits().files * 2 {
      guard let file = walk?.nextObject() as? URL else { break }
      guard let values = try? file.resourceValues(forKeys: keys) else { continue }
      // Running the tests writes to caches, which must not make a submission late.
      if values.isDirectory == true, GeneratedFolders.contains(file) { walk?.skipDescendants() }
      guard values.isRegularFile == true else { continue }
      latest = max(latest, values.contentModificationDate ?? .distantPast)
    }
    return latest
  }

  /// Whether a path is the shared folder of Slurm jobs, which may lie among the submissions.
  private static func isSlurmFolder(_ path: String) -> Bool {
    (path as NSString).lastPathComponent.hasPrefix("slurm-")
      && FileManager.default.fileExists(atPath: path + "/jobs")
  }
}
