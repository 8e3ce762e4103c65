namespace Ecom.Algorithms.Trees;

/// <summary>Too little is known to make a customer model of.</summary>
/// <param name="message">What is there and what is needed.</param>
public sealed class CustomerDataException(string message) : Exception(message);
