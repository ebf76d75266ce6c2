import CourseFolder
import Curriculum
import Foundation
import TestSupport
import Testing

/// An exercise's images, data files and helper modules.
struct ExerciseFilesTests {
  private let author: Term
  private var exercise: ExerciseFolder {
    ExerciseFolder(author.folder.appendingPathComponent("exercises/ids"))
  }

  init() throws {
    author = Term(in: try Scratch.folder())
    try author.lab("new ids --exercise")
  }

  private func write(_ files: [String: String]) throws {
    for (path, text) in files {
      let earlier = (try? author.read("exercises/ids/" + path)) ?? ""
      try author.write(earlier + text, to: "exercises/ids/" + path)
    }
  }

  @Test func `Students get what the pages and the public checks name, and the checks run with it`() throws {
    let before = try exercise.publicPaths()
    try write([
      "checks.py":
        "import os, graphs\nassert graphs.WORDS == 'a b' and open(f'data/{1}.txt').read() == 'one'\n",
      "graphs.py": "from pathlib import Path\nfrom deeper import x\n"
        + "WORDS = (Path(__file__).parent / 'words.txt').read_text()\n",
      "deeper.py": "x = 1\n", "words.txt": "a b", "data/1.txt": "one",
      "private_checks.py": "import graphs, oracle\nassert open('answers.txt').read() == '42'\n",
      "oracle.py": "",
      "answers.txt": "42", "README.md": "![a](images/my%20ring.png) ![b](https://example.org/b.png)\n",
      "Handout/IA.md": "# IA\n[c](../c.SVG \"title\")\n", "images/my ring.png": "", "c.SVG": "",
      "Handout/d.jpg": "",
      "ids.py": "", "images/draft.png": "", "private-checks.py": "", "mutants/lost.patch": "",
      "_notes/plan.md": "",
    ])
    let images = ["Handout/d.jpg", "c.SVG", "images/my ring.png"]
    let added = ["Handout/IA.md", "data/1.txt", "deeper.py", "graphs.py", "words.txt"] + images
    #expect(try exercise.publicPaths() == (before + added).sorted())
    #expect(
      try exercise.ignoredPaths() == [
        "ids.py", "images/draft.png", "mutants/lost.patch", "private-checks.py",
      ])

    for (name, isPrivate) in [("student", false), ("grader", true)] {
      let place = Term(in: try Scratch.folder())
      let copy = ExerciseFolder(try exercise.copy(into: place.folder, withPrivateChecks: isPrivate))
      #expect(
        copy.publicDigest == exercise.publicDigest && (copy.digest == exercise.digest) == isPrivate, "\(name)"
      )
      try place.lab("start ids --python")
      try place.shell("cd ids && ls " + images.map { "'\($0)'" }.joined(separator: " "))
    }
    let digests = [exercise.digest, exercise.publicDigest]
    try write(["answers.txt": "3"])
    #expect(exercise.digest != digests[0] && exercise.publicDigest == digests[1])
    try write(["data/1.txt": "!"])
    #expect(exercise.publicDigest != digests[1])
  }

  @Test(arguments: [
    ("open('word' + 's.txt')\n", "FileNotFoundError: the checks have no file words.txt"),
    ("open('large.bin')\n", "at most 4 MiB"), ("import broken\n", "broken.py:2: ZeroDivisionError"),
  ])
  func `A mistake in such a file is the author's, with its place`(code: String, message: String) throws {
    try write([
      "checks.py": code, "words.txt": "", "large.bin": String(repeating: "x", count: 5 << 20),
      "broken.py": "\n1 / 0\n",
    ])
    #expect(try author.lab("verify ids", status: 64).contains(message))
  }

  @Test func `lab verify names ignored files, missing images and a replaced exercise`() throws {
    try author.shell(
      "cd exercises/ids && grep -rl IA . | xargs sed -i s/IA/SA/g && mv Hints/IA.md Hints/SA.md")
    try write([
      "private-checks.py": "", "README.md": "![a](flow.png) ![b](solution/python/b.png)\n",
      "solution/python/b.png": "",
    ])
    let said = try author.lab("verify ids --scenarios SA.crashes --seeds 1")
    #expect(said.contains("ids replaces the built-in exercise shards"), "\(said)")
    #expect(
      said.contains(/(?s)image flow.png.*image solution.*ignores these files.*\n  private-checks.py/),
      "\(said)")
    #expect(
      try author.lab("start shards", status: 64).contains(
        "ids replaces shards here, because both use the name SA"))
  }

  @Test func `A no-break space in a heading counts as a space`() throws {
    try author.write("##\u{A0}One\nfirst\n##\tTwo\nsecond\n", to: "exercises/ids/Hints/IA.md")
    try author.lab("start ids --python")
    let hint = try author.lab("hint IA")
    #expect(hint.contains("first") && !hint.contains("second"), "\(hint)")
  }
}
