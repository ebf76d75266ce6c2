import CStrike

let own = strike()
