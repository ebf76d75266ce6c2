import Foundation
import LabKit

/// What a live cluster is made of.
public struct ClusterPlan: Sendable {
  /// The kind of a student's node.
  public static let member = "member"

  /// "week1", and its title.
  public let week: String
  public let title: String
  /// The file of the built program.
  public let program: String
  public let service: any LiveService
  public let configuration: WorldConfiguration
  /// Where the nodes' disks are.
  public let folder: URL
  /// What the nodes are that the course provides, the first ones of all.
  public let givenKinds: [String]

  /// - Parameter nodes: how many nodes run the student's program; those that the course provides come before them.
  public init(
    week: String, title: String, program: String, service: any LiveService, nodes: Int, folder: URL
  ) {
    self.week = week
    self.title = title
    self.program = program
    self.service = service
    givenKinds = GivenNodes.beside(service.program).map(\.name)
    configuration = WorldConfiguration(
      seed: .random(in: .min ... .max), nodes: givenKinds.count + nodes,
      program: service.program)
    self.folder = folder
  }

  /// The names of what a node claims about itself.
  package func fieldNames(of node: Int) -> [String] {
    let kind = kind(of: node)
    return kind == Self.member ? service.fieldNames : service.fieldNames(ofGiven: kind)
  }

  /// What a node is, in a word: "log", or "member" for one of the student's.
  package func kind(of node: Int) -> String {
    givenKinds.indices.contains(node - 1) ? givenKinds[node - 1] : Self.member
  }
}
