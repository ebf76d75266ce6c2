import LabKit
import NewExercise

// What `lab` runs. Leave it as it is.
NodeHost.run(exercise: programs())
