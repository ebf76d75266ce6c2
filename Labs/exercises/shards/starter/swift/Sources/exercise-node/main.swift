import LabKit
import Shards

// What `lab` runs. Leave it as it is.
NodeHost.run(exercise: programs())
