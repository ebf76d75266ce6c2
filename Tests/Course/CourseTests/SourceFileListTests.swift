import Foundation
import Languages
import TestSupport
import Testing

struct SourceFileListTests {
  @Test func `Links, pipes, and hidden or generated files are not sources`() throws {
    let folder = try Scratch.folder()
    let line = """
      mkdir -p 'b/한 글' .git __pycache__ && touch z a 'b/한 글/c' b/.hidden .git/HEAD __pycache__/a.pyc
      ln -s a link && ln -s b folder-link && ln -s nowhere broken && mkfifo pipe
      """
    try #require(try LabProcess.shell(line, in: folder).status == 0)
    #expect(try SourceFiles.all(in: folder) == ["a", "b/한 글/c", "z"])
    #expect(try SourceFiles.all(in: folder.appendingPathComponent("missing")) == [])
  }
}
