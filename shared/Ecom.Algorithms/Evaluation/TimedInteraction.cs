namespace Ecom.Algorithms.Evaluation;

/// <summary>One event of a user with an item.</summary>
/// <param name="User">Index of the user.</param>
/// <param name="Item">Index of the item.</param>
/// <param name="At">When it happened (event time, UTC).</param>
/// <param name="Weight">Its weight, not negative; 1 for plain data.</param>
/// <param name="Kind">Index of the kind of behaviour; 0 for data of one kind.</param>
public readonly record struct TimedInteraction(int User, int Item, DateTimeOffset At, float Weight = 1, int Kind = 0);
