import Curriculum
import Localization
import ProgressDatabase

extension FailureRecord: CitingRecord {
  package var recordedMessage: Text? { message }
}
