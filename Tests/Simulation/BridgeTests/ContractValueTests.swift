import Bridge
import Foundation
import LabKit
import Languages
import TestSupport
import Testing

/// Python's own codecs write the values, and an independent validator reads their JSON.
struct ContractValueTests {
  private static let starters =
    ["week0-lost-reply", "week1-raft"].map { "Labs/\($0)/Python" }
    + ["gossip", "mapreduce", "paxos", "shards"].map { "Labs/exercises/\($0)/starter/python" }
    + ["Solutions/ExerciseTemplate/starter/python", "Tests/Python/EveryType"]

  private func python(_ arguments: String...) throws -> LabProcess.Result {
    let root = LabProcess.repository
    return try LabProcess(
      ["-B", "Tests/Python/contract_values.py"] + arguments, in: root,
      environment: [
        "PYTHONPATH": root.path + "/Labs/Python", "LAB_ENGINE": EngineLibrary.fileOutsideCourse.get().path,
      ], executable: root.appendingPathComponent(".build/python-tools/bin/python")
    ).wait()
  }

  @Test(arguments: starters)
  func `Every value goes through JSON and back, and fits the schema`(starter: String) throws {
    let generated = try python("generate", starter + "/src", "137")
    try #require(generated.status == 0, "\(generated.errors)")
    let lines = generated.output.split(separator: "\n")
    let contracts = Contract.all(in: try JSON(Array(lines[0].utf8)))
    #expect(lines.count > 100)
    var documents = Data()
    for line in lines.dropFirst() {
      let sample = Array(try JSON(Array(line.utf8)).parts)
      let (program, part) = try (#require(sample[0].string), #require(sample[1].string))
      let bytes = sample[2].parts.compactMap { $0.integer.map(UInt8.init) }
      let contract = try #require(contracts[program])
      let forms = [
        "request": contract.request, "reply": contract.reply, "output": contract.output,
        "status": contract.status, "message": contract.message,
      ]
      let form = try #require(forms[part] ?? nil)
      var reader = WireReader(bytes)
      var json = JSONWriter()
      try form.read(&reader, to: &json)
      var written = WireWriter()
      try form.write(JSON(json.bytes), to: &written)
      #expect(reader.isAtEnd && written.bytes == bytes, "\(String(decoding: json.bytes, as: UTF8.self))")
      documents += Data("{\"\(program)\":{\"\(part)\":".utf8) + json.bytes + Data("}}\n".utf8)
    }

    let term = Term(in: try Scratch.folder())
    try term.write(String(lines[0]), to: "schema.json")
    try term.write(documents, to: "values.jsonl")
    let validated = try python("validate", term.path("schema.json"), term.path("values.jsonl"))
    #expect(validated.status == 0, "\(validated.errors.suffix(2_000))")
  }
}
