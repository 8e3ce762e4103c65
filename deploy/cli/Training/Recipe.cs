namespace Ecom.Cli.Training;

/// <summary>A model to train.</summary>
/// <param name="Trainer">Name of the trainer.</param>
/// <param name="Options">Its options, null for the defaults.</param>
/// <param name="MustSucceed">False if a shop may have too little data for it.</param>
internal sealed record Recipe(string Trainer, object? Options = null, bool MustSucceed = true);
