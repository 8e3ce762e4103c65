namespace Ecom.Messaging;

/// <summary>Marks a consumer that handles its messages in batches, and so receives more at once.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class BatchedAttribute : Attribute
{
    /// <summary>
    /// Whether messages that are published in bulk are delivered in bundles. The consumer still handles them one by
    /// one. Use this for small messages that arrive by the thousand.
    /// </summary>
    public bool InBundles { get; set; }

    /// <summary>Multiplies the number of concurrent messages, if they are small and a batch is expensive.</summary>
    public int ConcurrencyFactor { get; set; } = 1;
}
