namespace Ecom.Cli.Training;

/// <summary>A model to train.</summary>
/// <param name="Trainer">Name of the trainer.</param>
/// <param name="Options">Its options, null for the defaults.</param>
/// <param name="MustSucceed">False if a shop may have too little data for it.</param>
internal sealed record Recipe(string Trainer, object? Options = null, bool MustSucceed = true)
{
    /// <summary>Options of the <see cref="Fallback"/>, which refuses those that only this trainer has.</summary>
    public object? FallbackOptions { get; init; }

    /// <summary>What is trained if this leaves the model without a champion; null if nothing.</summary>
    /// <remarks>With few frauds, trees may lose to their baseline, which is then the better model.</remarks>
    public Recipe? Fallback =>
        Trainer == "fraud-trees" ? new Recipe("fraud-logistic", FallbackOptions, MustSucceed: false) : null;
}
