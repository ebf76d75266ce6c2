import App
import LabKit

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

// What `lab` runs. Leave it as it is.
NodeHost.run(
  makeProject(),
  decode: { type, json in try JSONDecoder().decode(type, from: Data(json)) },
  encode: { value in Array(try JSONEncoder().encode(value)) })
