import Foundation
import Platform

/// labkit's C code. One build serves every supported CPython, so it is compiled when `lab` is installed or packaged.
enum PythonExtension {
  static let fileName: String = "_labkit.abi3.so"

  static func sources() throws -> URL { try PythonLanguage.sources().appendingPathComponent("native") }

  static func compile(to target: URL) throws {
    let folder = try sources()
    let files = try SourceFiles.all(in: folder).filter { $0.hasSuffix(".c") }.map { folder.path + "/" + $0 }
    let options = [
      "-std=gnu11", "-O2", "-shared", "-fPIC", "-fno-plt", "-fvisibility=hidden", "-o", target.path,
    ]
    try Tool.output(of: [Toolchain.current().clang.path] + options + files)
  }
}
