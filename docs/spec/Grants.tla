------------------------------- MODULE Grants -------------------------------
(***************************************************************************)
(* Rule C12: the commands that a leader's tasks propose with their grants. *)
(*                                                                         *)
(* The model takes agreement from MultiPaxos.tla, and has no acceptors.    *)
(* In a slot that is not chosen, a new leader finds any earlier proposal,  *)
(* or none. That includes all that phase 1 can do. No leader forwards such *)
(* a command, so a violation shows that this alone is not enough.          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS
  MaxBallot,
  MaxSlot,
  Bugs        \* the parts of the rule that are switched off

VARIABLES
  ballot,     \* the highest ballot that has finished phase 1
  proposed,   \* for each ballot, the decrees that it has proposed, by slot
  barrier,    \* for each ballot, the slot of its barrier
  counted,    \* the ballots that have counted a quorum for their barriers
  began,      \* the ballots whose terms have begun
  last,       \* for each ballot, the mark of its tasks' latest call
  chosen      \* for each slot, its decree or None

vars == <<ballot, proposed, barrier, counted, began, last, chosen>>

Ballots == 1..MaxBallot
Slots == 1..MaxSlot
None == [kind |-> "none"]
Noop == [kind |-> "noop"]
Plain == [kind |-> "plain"]

\* A chain is named by the number of its first command. Only the invariants look at the origin.
Marked(b, mark) ==
  [kind |-> "marked", origin |-> b, token |-> barrier[b], number |-> mark.number, chain |-> mark.chain]

Init ==
  /\ ballot = 1
  /\ proposed = [b \in Ballots |-> IF b = 1 THEN <<Noop>> ELSE <<>>]
  /\ barrier = [b \in Ballots |-> IF b = 1 THEN 1 ELSE 0]
  /\ counted = {}
  /\ began = {}
  /\ last = [b \in Ballots |-> [number |-> 0, chain |-> 1]]
  /\ chosen = [s \in Slots |-> None]

Findable(s) ==
  IF chosen[s] # None THEN {chosen[s]}
  ELSE {Noop} \cup {proposed[b][s] : b \in {c \in 1..ballot : s <= Len(proposed[c])}}

RECURSIVE Recoverable(_)
Recoverable(top) ==
  IF top = 0 THEN {<<>>} ELSE {Append(log, d) : log \in Recoverable(top - 1), d \in Findable(top)}

Elect ==
  /\ ballot < MaxBallot
  /\ \E top \in 0..MaxSlot :
       /\ \A s \in Slots : s > top => chosen[s] = None
       /\ \E log \in Recoverable(top) : proposed' = [proposed EXCEPT ![ballot + 1] = Append(log, Noop)]
       /\ barrier' = [barrier EXCEPT ![ballot + 1] = top + 1]
  /\ ballot' = ballot + 1
  /\ UNCHANGED <<counted, began, last, chosen>>

Choose(s) ==
  /\ s <= Len(proposed[ballot])
  /\ chosen[s] = None
  /\ chosen' = [chosen EXCEPT ![s] = proposed[ballot][s]]
  /\ counted' = IF s = barrier[ballot] THEN counted \cup {ballot} ELSE counted
  /\ UNCHANGED <<ballot, proposed, barrier, began, last>>

\* A deposed leader may learn the log from a peer, and cannot tell its no-op from another (rule P8).
BeginTerm(b) ==
  /\ barrier[b] \in Slots
  /\ \A s \in 1..barrier[b] : chosen[s] = proposed[b][s]
  /\ b \in counted \/ "quorum" \in Bugs
  /\ began' = began \cup {b}
  /\ UNCHANGED <<ballot, proposed, barrier, counted, last, chosen>>

\* A deposed leader goes on proposing, because it may learn of its successor late.
Propose(b, decree) ==
  /\ b <= ballot
  /\ Len(proposed[b]) < MaxSlot
  /\ proposed' = [proposed EXCEPT ![b] = Append(@, decree)]
  /\ UNCHANGED <<ballot, barrier, counted, began, chosen>>

\* The next call continues the chain, or follows a call that has failed on the node, or begins a chain.
NextMarks(mark) ==
  {[mark EXCEPT !.number = @ + 1], [mark EXCEPT !.number = @ + 2],
   [number |-> mark.number + 1, chain |-> mark.number + 1]}

ProposeMarked(b) ==
  /\ b \in began
  /\ \E mark \in NextMarks(last[b]) :
       /\ Propose(b, Marked(b, mark))
       /\ last' = [last EXCEPT ![b] = mark]

Next ==
  \/ Elect
  \/ \E s \in Slots : Choose(s)
  \/ \E b \in Ballots : BeginTerm(b) \/ ProposeMarked(b) \/ (Propose(b, Plain) /\ UNCHANGED last)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* What a replica does with the chosen prefix, as GrantOrder does it.

Counts(decree, state) ==
  /\ decree.token = state.token \/ "term" \in Bugs
  /\ \/ "chain" \in Bugs
     \/ decree.number = state.number + 1
     \/ decree.number = decree.chain /\ decree.number > state.number

RECURSIVE Replay(_, _)
Replay(s, state) ==
  IF s > MaxSlot \/ chosen[s] = None THEN state.slots
  ELSE LET decree == chosen[s] IN
       Replay(s + 1,
         IF decree = Noop THEN [state EXCEPT !.token = s, !.number = 0]
         ELSE IF decree # Plain /\ Counts(decree, state)
           THEN [state EXCEPT !.number = decree.number, !.slots = @ \cup {s}]
           ELSE state)

\* The slots whose marked commands are applied.
Applied == Replay(1, [token |-> 0, number |-> 0, slots |-> {}])

\* Each applied command is the first of its chain, or follows the call before it.
Prefix ==
  \A s \in Applied :
    \/ chosen[s].number = chosen[s].chain
    \/ \E r \in Applied : r < s /\ chosen[r] = [chosen[s] EXCEPT !.number = @ - 1]

\* No command is applied after one of a later grant or of a later call.
Ordered ==
  \A r, s \in Applied :
    r < s => \/ chosen[r].token < chosen[s].token
             \/ chosen[r].token = chosen[s].token /\ chosen[r].number < chosen[s].number

\* No command is applied after a later term has begun, even if its tasks propose nothing.
WithinTerm == \A s \in Applied, b \in began : ~(chosen[s].token < barrier[b] /\ barrier[b] < s)

\* This is false, which shows that the rule does not simply drop everything.
NeverTwoTerms == \A r, s \in Applied : chosen[r].token = chosen[s].token

=============================================================================
