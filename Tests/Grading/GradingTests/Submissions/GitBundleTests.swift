import Foundation
import Localization
import Submissions
import TestSupport
import Testing

@Suite("Git bundles")
struct GitBundleTests {
  private let raft = Data("struct Raft {}\n".utf8)

  @Test(
    "the newest commit's files are read, whichever way the bundle names it",
    arguments: ["HEAD", "main", "--all", "HEAD --branches"])
  func ordinary(what: String) throws {
    let read = try SampleBundle.read("git bundle create -q a.bundle \(what)")
    #expect(read.files == ["Sources/Raft/Raft.swift": raft])
  }

  @Test("a repository with SHA-256 object names is read")
  func sha256() throws {
    let read = try SampleBundle.read(
      "rm -rf .git; git init -q --object-format=sha256; git add .; git commit -qm a; git bundle create -q a.bundle HEAD"
    )
    #expect(read.files == ["Sources/Raft/Raft.swift": raft])
  }

  @Test("a student's attributes, hooks and submodules change nothing and start nothing")
  func attributes() throws {
    let read = try SampleBundle.read(
      """
      echo '*.swift export-ignore filter=evil ident eol=crlf' > .gitattributes
      echo '$Id$' > Sources/Raft/Id.swift
      ln -s /etc/passwd link
      git add . 2>/dev/null && git commit -qm second
      git bundle create -q a.bundle HEAD
      """)
    #expect(read.files == ["Sources/Raft/Raft.swift": raft, "Sources/Raft/Id.swift": Data("$Id$\n".utf8)])
    #expect(read.irregular == ["link": .symbolicLink])
  }

  @Test("a bundle of the latest changes alone is refused with what to type")
  func incomplete() throws {
    #expect(
      throws: SubmissionRefusal.unsupported(
        "is an incremental bundle without the full history",
        instead: "Create it with: git bundle create submission.bundle HEAD")
    ) {
      try SampleBundle.read(
        "echo x > x; git add .; git commit -qm x; git bundle create -q a.bundle HEAD~1..HEAD")
    }
  }

  @Test("a damaged bundle is refused, and so is one whose folders multiply", .timeLimit(.minutes(30)))
  func hostile() throws {
    #expect(throws: SubmissionRefusal.self) {
      try SampleBundle.read("git bundle create -q b HEAD; head -c 300 b > a.bundle")
    }
    // Ten folders in ten folders, twelve times over, are 10¹² files of three objects' size.
    #expect(throws: SubmissionRefusal.self) {
      try SampleBundle.read(
        """
        tree=$(git rev-parse HEAD:)
        for level in 1 2 3 4 5 6 7 8 9 10 11 12; do
          tree=$(for name in 0 1 2 3 4 5 6 7 8 9; do printf '040000 tree %s\\t%s\\n' $tree $name; done | git mktree)
        done
        git update-ref HEAD $(git commit-tree -m bomb $tree)
        git bundle create -q a.bundle HEAD
        """)
    }
  }
}
