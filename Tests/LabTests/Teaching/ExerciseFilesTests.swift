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

  @Test func `Students get the public places and the linked images, and the checks run with those`() throws {
    let before = try exercise.publicPaths()
    try write([
      "checks.py":
        "import os, graphs\nassert graphs.WORDS == 'a b' and open(f'data/{1}.txt').read() == 'one'\n",
      "graphs.py": "from pathlib import Path\nfrom deeper import x\n"
        + "WORDS = (Path(__file__).parent / 'data/words.txt').read_text()\n",
      "deeper.py": "x = 1\n", "data/words.txt": "a b", "data/1.txt": "one",
      "private_checks.py": "import graphs, oracle\nassert open('private/answers.txt').read() == '42'\n",
      "private/oracle.py": "",
      "private/answers.txt": "42",
      "README.md": "![a](images/my%20ring.png) ![b](https://example.org/b.png)\n",
      "Handout/IA.md": "# IA\n[c](../c.SVG \"title\")\n", "images/my ring.png": "", "c.SVG": "",
      "Handout/d.jpg": "",
      "_draft.py": "", "images/draft.png": "", "notes.txt": "", "data/1.txt~": "", "mutants/lost.patch": "",
      "_notes/plan.md": "",
    ])
    let images = ["Handout/d.jpg", "c.SVG", "images/my ring.png"]
    let added = ["Handout/IA.md", "data/1.txt", "deeper.py", "graphs.py", "data/words.txt"] + images
    #expect(try exercise.publicPaths() == (before + added).sorted())
    #expect(
      try exercise.ignoredPaths() == [
        "data/1.txt~", "images/draft.png", "mutants/lost.patch", "notes.txt",
      ])

    for (name, isPrivate) in [("student", false), ("grader", true)] {
      let place = Term(in: try Scratch.folder())
      let copy = ExerciseFolder(try exercise.copy(into: place.folder, withPrivateChecks: isPrivate))
      #expect(
        copy.publicDigest == exercise.publicDigest && (copy.digest == exercise.digest) == isPrivate, "\(name)"
      )
      try place.lab("verify ids --scenarios none", status: 64)
      try place.lab("start ids --python")
      try place.shell("cd ids && ls " + images.map { "'\($0)'" }.joined(separator: " "))
    }
    let digests = [exercise.digest, exercise.publicDigest]
    try write(["private/answers.txt": "3"])
    #expect(exercise.digest != digests[0] && exercise.publicDigest == digests[1])
    try write(["data/1.txt": "!"])
    #expect(exercise.publicDigest != digests[1])
  }

  @Test(arguments: [
    ("open('words.txt')\n", "words.txt", "the checks have no file words.txt. Move it into data/"),
    ("open('private/a.txt')\n", "private/a.txt", "public checks cannot use private/a.txt"),
    ("import broken\n", "broken.py", "broken.py:2: ZeroDivisionError"),
    ("", "data/large.bin", "at most 4 MiB"),
  ])
  func `A mistake in such a file is the author's, with its place`(code: String, path: String, message: String)
    throws
  {
    try write([
      "checks.py": code, path: path.hasSuffix(".bin") ? String(repeating: "x", count: 5 << 20) : "\n1 / 0\n",
    ])
    #expect(try author.lab("verify ids", status: 64).contains(message))
  }

  @Test func `lab verify names ignored files, missing images and a replaced exercise`() throws {
    try author.shell(
      "cd exercises/ids && grep -rl IA . | xargs sed -i s/IA/SA/g && mv Hints/IA.md Hints/SA.md")
    try write([
      "private_check.txt": "", "README.md": "![a](flow.png) ![b](solution/python/b.png)\n",
      "solution/python/b.png": "",
    ])
    let said = try author.lab("verify ids --scenarios SA.crashes --seeds 1", status: 5)
    #expect(said.contains("ids replaces the built-in exercise shards"), "\(said)")
    #expect(
      said.contains(/(?s)image flow.png.*image solution.*ignores these files.*\n  private_check.txt/),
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
