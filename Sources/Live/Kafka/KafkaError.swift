/// The protocol's error codes that the listener uses.
package enum KafkaError: Int, Error {
  case unknownServerError = -1
  case offsetOutOfRange = 1
  case corruptMessage = 2
  case unknownTopicOrPartition = 3
  case notLeaderOrFollower = 6
  case requestTimedOut = 7
  case messageTooLarge = 10
  case offsetMetadataTooLarge = 12
  case coordinatorLoadInProgress = 14
  case coordinatorNotAvailable = 15
  case illegalGeneration = 22
  case inconsistentGroupProtocol = 23
  case invalidGroupID = 24
  case unknownMemberID = 25
  case invalidSessionTimeout = 26
  case rebalanceInProgress = 27
  case groupAuthorizationFailed = 30
  case unsupportedVersion = 35
  case invalidRequest = 42
  case unsupportedForMessageFormat = 43
  case outOfOrderSequenceNumber = 45
  case invalidProducerEpoch = 47
  case transactionalIDAuthorizationFailed = 53
  case unknownProducerID = 59
  case unsupportedCompressionType = 76
  case groupMaxSizeReached = 81
  case invalidRecord = 87
}

extension Result where Failure == KafkaError {
  /// Nil for a success.
  package var error: KafkaError? { if case .failure(let error) = self { error } else { nil } }
}
