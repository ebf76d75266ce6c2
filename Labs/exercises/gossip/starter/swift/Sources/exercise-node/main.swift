import Gossip
import LabKit

// What `lab` runs. Leave it as it is.
NodeHost.run(exercise: programs())
