namespace Ecom.Contracts.Behaviour;

/// <summary>
/// Views, clicks, carts, reviews and recommendation feedback, up to 100 in one message. Published by ingestion.
/// </summary>
/// <remarks>
/// A message id has the same interactions on every redelivery. Each interaction carries its own partition key and trace
/// context.
/// </remarks>
public sealed record InteractionsRecorded
{
    /// <summary>
    /// Up to 100 interactions in the order they were accepted, excluding kinds that this version does not know.
    /// </summary>
    public required IReadOnlyList<Interaction> Interactions
    {
        get;
        init => field = value.Any(IsUnknown) ? [.. value.Where(interaction => !IsUnknown(interaction))] : value;
    }

    private static bool IsUnknown(Interaction interaction) => interaction.Kind == InteractionKindConverter.Unknown;
}
