namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Held-out cases, one per row. Their histories need not be part of the training data.</summary>
/// <param name="Histories">What a model is given.</param>
/// <param name="Targets">What it should recommend.</param>
/// <param name="Excluded">What it may not recommend.</param>
public sealed record ValidationSet(HistorySet Histories, Interactions Targets, Interactions Excluded)
{
    /// <summary>Creates the cases of the training data's own users.</summary>
    /// <param name="known">The training data.</param>
    /// <param name="targets">The held-out interactions.</param>
    /// <param name="excluded">The items never to recommend; null for a user's known items.</param>
    public static ValidationSet Create(TrainingSet known, Interactions targets, Interactions? excluded = null)
    {
        return new(known.Histories, targets, excluded ?? known.Matrix);
    }
}
