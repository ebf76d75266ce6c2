import Checkers
import LabKit

extension BroadcastValue {
  var subjects: [Subject] { [Subject(.request, id), Subject(.value, value)] }
}

extension PBFT.Assignment {
  var subjects: [Subject] {
    (digest == .null ? [] : [Subject(.request, digest)]) + [Subject(.entry, sequence), Subject(.view, view)]
  }
}

extension PBFTExecution {
  var subjects: [Subject] { [Subject(.request, request), Subject(.entry, sequence)] }
}
