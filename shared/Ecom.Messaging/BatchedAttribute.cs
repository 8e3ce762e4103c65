namespace Ecom.Messaging;

/// <summary>Marks a consumer that handles its messages in batches, and so receives a whole page at once.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class BatchedAttribute : Attribute;
