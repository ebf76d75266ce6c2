import Foundation
import Glibc
import Localization
import Submissions
import Testing

@Suite("Folders")
struct FolderReaderTests {
  @Test("no link is followed, no pipe opened, and hidden folders are passed over", .timeLimit(.minutes(30)))
  func irregular() throws {
    let folder = try TemporaryFolder()
    try folder.write("secret/answers.swift", "secret")
    let path = folder.url.path + "/anna"
    try folder.write("anna/week1/Raft.swift", "a")
    try folder.write("anna/.git/config", "x")
    #expect(symlink("../secret", path + "/out") == 0)
    #expect(symlink("../secret/answers.swift", path + "/week1/answers.swift") == 0)
    #expect(mkfifo(path + "/pipe", 0o644) == 0)
    let read = try SubmissionReader().read(path)
    #expect(read.files == ["week1/Raft.swift": Data("a".utf8)])
    #expect(read.irregular == ["out": .symbolicLink, "week1/answers.swift": .symbolicLink, "pipe": .pipe])
    #expect(read.passedOver == [".git": 1])
  }

  @Test("a submission that is itself a link, a pipe or a device is refused")
  func irregularItself() throws {
    let folder = try TemporaryFolder()
    try folder.write("secret/answers.swift", "secret")
    let link = folder.url.path + "/link"
    let pipe = folder.url.path + "/pipe"
    #expect(symlink("secret", link) == 0)
    #expect(mkfifo(pipe, 0o644) == 0)
    #expect(refusal(of: link) == .unknownFormat("a symbolic link"))
    #expect(refusal(of: pipe) == .unknownFormat("a named pipe"))
    #expect(refusal(of: "/dev/zero") == .unknownFormat("a device"))
    #expect(refusal(of: folder.url.path + "/nothing") == .unreadable(reason: "No such file or directory"))
  }

  @Test("a folder is held to the limits, and so is the depth of its folders")
  func limits() throws {
    let folder = try TemporaryFolder()
    for index in 0..<11 { try folder.write("many/\(index)", "x") }
    var limits = SubmissionLimits()
    limits.files = 10
    #expect(refusal(of: folder.url.path, limits: limits) == .tooManyFiles(most: 10))
    // A file without content on the disk: what it says of its size is enough.
    let large = try folder.write("large/zeros", "")
    #expect(truncate(large, 10_000_000_000) == 0)
    #expect(refusal(of: folder.url.path + "/large") == .tooLarge(most: 20_000_000))
    let deep = String(repeating: "a/", count: 45)
    try folder.write("deep/" + deep + "x", "x")
    #expect {
      try SubmissionReader().read(folder.url.path + "/deep")
    } throws: { error in
      if case SubmissionRefusal.unsafeName = error { true } else { false }
    }
  }

  @Test("what is no archive is called by its name")
  func otherFormats() throws {
    let folder = try TemporaryFolder()
    #expect(refusal(of: try folder.write("a.zip", "Rar!\u{1A}")) == .unknownFormat("a RAR archive"))
    #expect(refusal(of: try folder.write("b.zip", "")) == .unknownFormat("an empty file"))
    #expect(refusal(of: try folder.write("c.zip", "hello")) == .unknownFormat(nil))
  }
}
