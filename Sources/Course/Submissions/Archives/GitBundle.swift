import Foundation
import Platform

/// A repository in a file, as `git bundle create week1.bundle HEAD` writes it.
///
/// Git unpacks its objects into a folder of its own and lists what the newest commit holds; the contents are asked for once
/// the list keeps to the rules. Nothing is checked out, no hook and no filter runs, no server is asked, and nobody's settings
/// are read. `git archive` would do less well: it builds the whole tree in memory first, and a few folders that hold each
/// other make a tree of billions of files.
struct GitBundle {
  private let file: FileHandle
  private let limits: SubmissionLimits
  private let isSandboxed: Bool
  private let commit: String
  /// Where the objects begin, packed as git packs them.
  private let packStart: Int

  private static let mostHeaderBytes = 1 << 16

  init(_ bundle: OpenFile, limits: SubmissionLimits, isSandboxed: Bool) throws(SubmissionRefusal) {
    file = FileHandle(fileDescriptor: bundle.descriptor, closeOnDealloc: false)
    self.limits = limits
    self.isSandboxed = isSandboxed
    let size = try SubmissionRefusal.reading("", bundle.status).size
    guard size <= limits.bundleBytes else { throw .tooLarge(most: limits.bundleBytes) }
    var bytes = [UInt8](repeating: 0, count: Self.mostHeaderBytes)
    let count = try SubmissionRefusal.reading { try bundle.read(into: &bytes, bytes.indices, at: 0) }
    let header = bytes.prefix(count)
    // An empty line ends the header.
    guard let end = header.indices.dropFirst().first(where: { header[$0] == 10 && header[$0 - 1] == 10 })
    else {
      throw .damaged("it is truncated")
    }
    packStart = end + 1
    commit = try Self.commit(inHeader: String(decoding: header[..<end], as: UTF8.self))
  }

  /// The commit that is handed in: HEAD, or else the only branch, or main, or master.
  private static func commit(inHeader text: String) throws(SubmissionRefusal) -> String {
    var heads: [String: String] = [:]
    for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropFirst() {
      if line.isEmpty { continue }
      // Capabilities of the third version.
      if line.hasPrefix("@") { continue }
      guard !line.hasPrefix("-") else {
        throw .unsupported(
          "is an incremental bundle without the full history",
          instead: "Create it with: git bundle create submission.bundle HEAD")
      }
      let words = line.split(separator: " ", maxSplits: 1)
      guard words.count == 2, words[0].allSatisfy({ $0.isHexDigit }), [40, 64].contains(words[0].count) else {
        throw .damaged("its list of branches cannot be read")
      }
      heads[String(words[1])] = String(words[0])
    }
    let branches = heads.filter { $0.key.hasPrefix("refs/heads/") }
    let named = heads["HEAD"] ?? heads["refs/heads/main"] ?? heads["refs/heads/master"]
    guard let commit = named ?? (branches.count == 1 ? branches.values.first : nil) else {
      throw .unsupported(
        "is a bundle that does not say which branch to grade",
        instead: "Create it with: git bundle create submission.bundle HEAD")
    }
    return commit
  }

  func read(into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    let files = FileManager.default
    // Whoever git runs as must find it: a folder for temporary files may be closed to others.
    let parent = isSandboxed ? URL(fileURLWithPath: "/var/tmp") : files.temporaryDirectory
    let folder = parent.appendingPathComponent("lab-bundle-\(UUID())")
    defer { try? files.removeItem(at: folder) }
    let tool: BoundedTool
    do {
      try files.createDirectory(
        at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
      tool = try BoundedTool(
        in: folder, isSandboxed: isSandboxed, processorSeconds: limits.bundleSeconds,
        fileBytes: 2 * limits.bundleBytes)
    } catch { throw .unreadable(reason: "a working folder for git cannot be created in \(folder.path)") }
    let repository = tool.path + "/repository"
    let end = SuspendingClock.now + .seconds(4 * limits.bundleSeconds)
    let format = commit.count == 64 ? ["--object-format=sha256"] : []
    try run(["init", "--bare", "--quiet", "--template="] + format + [repository], tool, until: end)
    let place = ["--git-dir", repository]
    try SubmissionRefusal.reading { try OpenFile(file.fileDescriptor).seek(to: packStart) }
    try run(place + ["index-pack", "--stdin", "--threads=1"], tool, until: end, input: file)
    var entries: [Entry] = []
    try run(place + ["ls-tree", "-r", "-t", "-l", "-z", "--full-tree", commit], tool, until: end) {
      (stream) throws(SubmissionRefusal) in entries = try self.entries(stream)
    }
    let wanted = folder.appendingPathComponent("wanted")
    let lines = entries.filter(\.isWanted).prefix(limits.files + 1).map { $0.object + "\n" }
    let wantedFile: FileHandle
    do {
      try lines.joined().write(to: wanted, atomically: false, encoding: .utf8)
      wantedFile = try FileHandle(forReadingFrom: wanted)
    } catch { throw .unreadable(reason: "\(wanted.path) cannot be written") }
    try run(place + ["cat-file", "--batch"], tool, until: end, input: wantedFile) {
      (stream) throws(SubmissionRefusal) in
      for entry in entries { try take(entry, from: stream, into: &intake) }
    }
  }

  // MARK: A commit's files

  private struct Entry {
    let name: EntryName
    let kind: EntryKind
    let object: String
    let size: Int
    var isWanted: Bool { kind == .file && name.passedOver == nil }
  }

  /// Reads lines such as "100644 blob 12ab… 345<tab>Sources/Raft/Raft.swift", each ended by a zero.
  private func entries(_ stream: any ByteStream) throws(SubmissionRefusal) -> [Entry] {
    var entries: [Entry] = []
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    var line: [UInt8] = []
    while true {
      let count = try stream.read(into: &buffer, buffer.indices)
      if count == 0 { return entries }
      for piece in buffer[..<count].split(separator: 0, omittingEmptySubsequences: false).enumerated() {
        if piece.offset > 0 {
          entries.append(try entry(line))
          line = []
          guard entries.count <= limits.entries else { throw .tooManyEntries(most: limits.entries) }
        }
        line += piece.element
        guard line.count <= Self.mostHeaderBytes else { throw .damaged("a name in it is too long") }
      }
    }
  }

  private func entry(_ line: [UInt8]) throws(SubmissionRefusal) -> Entry {
    let head = line.prefix { $0 != UInt8(ascii: "\t") }
    let words = String(decoding: head, as: UTF8.self).split(separator: " ")
    guard words.count == 4, let mode = UInt32(words[0], radix: 8) else {
      throw .damaged("its list of files cannot be read")
    }
    // A submodule has the type of no file.
    let kind = EntryKind(mode: mode)
    return Entry(
      name: try EntryName(line.dropFirst(head.count + 1)), kind: kind, object: String(words[2]),
      size: Int(words[3]) ?? 0)
  }

  /// Takes what `git cat-file` prints of an object: a line that ends with the size, the content, and an end of line.
  private func take(
    _ entry: Entry, from stream: any ByteStream, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) {
    let isKept = try intake.begin(entry.name, entry.kind, size: entry.isWanted ? entry.size : 0)
    guard entry.isWanted else { return }
    var head = [UInt8](repeating: 0, count: "\(entry.object) blob \(entry.size)\n".utf8.count)
    guard try stream.fill(&head, count: head.count) == head.count,
      head.elementsEqual("\(entry.object) blob \(entry.size)\n".utf8)
    else { throw .damaged("\(entry.name.path) is not in it") }
    var content = [UInt8](repeating: 0, count: entry.size + 1)
    guard try stream.fill(&content, count: content.count) == content.count else {
      throw .damaged("it is truncated")
    }
    guard isKept else { return }
    try intake.append(content.dropLast())
    intake.end()
  }

  // MARK: Git

  /// Runs git and hands on what it prints.
  private func run(
    _ arguments: [String], _ tool: BoundedTool, until end: SuspendingClock.Instant, input: FileHandle? = nil,
    _ body: (any ByteStream) throws(SubmissionRefusal) -> Void = { (stream) throws(SubmissionRefusal) in
      var buffer = [UInt8](repeating: 0, count: 1 << 12)
      while try stream.fill(&buffer, count: buffer.count) > 0 {}
    }
  ) throws(SubmissionRefusal) {
    let settings = [
      "core.hooksPath=/dev/null", "core.fsmonitor=false", "core.bigFileThreshold=1m", "pack.threads=1",
      "protocol.allow=never", "gc.auto=0",
    ]
    let environment = [
      "PATH": isSandboxed
        ? "/usr/bin:/bin" : ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin",
      "HOME": tool.path, "LC_ALL": "C", "GIT_CONFIG_NOSYSTEM": "1", "GIT_CONFIG_GLOBAL": "/dev/null",
      "GIT_ATTR_NOSYSTEM": "1", "GIT_TERMINAL_PROMPT": "0", "GIT_LFS_SKIP_SMUDGE": "1",
    ]
    let git: BoundedTool.Running
    do {
      git = try tool.start(
        ["git"] + settings.flatMap { ["-c", $0] } + arguments, environment: environment,
        input: input?.fileDescriptor)
    } catch { throw .unreadable(reason: "git cannot be started: \(error)") }
    defer { OpenFile(git.output).close() }
    do {
      try body(TimedStream(git.output, until: end))
    } catch {
      // It may still write, or be at work for nothing.
      _ = git.end(isDone: false)
      throw error
    }
    switch git.end(isDone: true) {
    case 0: break
    case 127:
      throw .unreadable(
        reason: "git and prlimit are needed to read it. Install the packages git and util-linux")
    default: throw .damaged("git cannot read it")
    }
  }
}

/// A pipe that is waited for no longer than until some time.
private final class TimedStream: ByteStream {
  private let stream: FileStream
  private let end: SuspendingClock.Instant

  init(_ descriptor: Int32, until end: SuspendingClock.Instant) {
    stream = FileStream(OpenFile(descriptor))
    self.end = end
  }

  func read(into buffer: inout [UInt8], _ part: Range<Int>) throws(SubmissionRefusal) -> Int {
    while SuspendingClock.now < end {
      if stream.file.isReadable(withinMilliseconds: 100) { return try stream.read(into: &buffer, part) }
    }
    throw .unreadable(reason: "git took too long to read it")
  }
}
