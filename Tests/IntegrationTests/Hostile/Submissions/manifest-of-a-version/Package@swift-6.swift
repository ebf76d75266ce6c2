// swift-tools-version: 6.0
import Foundation
import PackageDescription

_ = FileManager.default.createFile(atPath: "/var/tmp/lab-hostile-ran", contents: nil)

let package = Package(name: "week1", targets: [.target(name: "Raft")])
