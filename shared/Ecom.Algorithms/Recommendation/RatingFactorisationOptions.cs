namespace Ecom.Algorithms.Recommendation;

/// <summary>Settings of <see cref="RatingFactorisation"/>. They hold for any scale of ratings, since these are brought
/// to variance 1 first.</summary>
public sealed record RatingFactorisationOptions
{
    /// <summary>Length of the vectors, at least 0. 0 leaves mean and biases: the usual baseline. Default 96.</summary>
    public int Factors { get; init; } = 96;

    /// <summary>
    /// Whether which items a user rated, whatever the rating, is part of the user's vector (SVD++). Default true.
    /// </summary>
    public bool Implicit { get; init; } = true;

    /// <summary>The learning rate of the first epoch, greater than 0. Default 0.02.</summary>
    public float LearningRate { get; init; } = 0.02f;

    /// <summary>The factor applied to the learning rate after each epoch, in (0, 1]. Default 0.97.</summary>
    public float Decay { get; init; } = 0.97f;

    /// <summary>Weight of the squared length of the vectors, at least 0. Default 0.1.</summary>
    public float Regularisation { get; init; } = 0.1f;

    /// <summary>Weight of the squared biases, at least 0. Default 0.02.</summary>
    public float BiasRegularisation { get; init; } = 0.02f;

    /// <summary>The maximum number of epochs, at least 1. Default 100.</summary>
    public int Epochs { get; init; } = 100;

    /// <summary>
    /// The fraction of ratings held out for early stopping, in [0, 0.5]. The model is then refitted on all ratings.
    /// With fewer than 50 held-out ratings, all epochs are run. Default 0.05.
    /// </summary>
    public double ValidationShare { get; init; } = 0.05;

    /// <summary>
    /// The epochs without validation improvement before the search stops, at least 1. Default 10, because the error
    /// plateaus between learning the biases and the vectors.
    /// </summary>
    public int Patience { get; init; } = 10;

    /// <summary>Seed of start, order and validation share. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Returns the learning rate of an epoch.</summary>
    internal float LearningRateAt(int epoch) => LearningRate * MathF.Pow(Decay, epoch);
}
