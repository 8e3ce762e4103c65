namespace Ecom.Messaging;

/// <summary>Thrown for a message that can never be processed. It goes to the error queue without retries.</summary>
public sealed class UnusableMessageException(string message) : Exception(message);
