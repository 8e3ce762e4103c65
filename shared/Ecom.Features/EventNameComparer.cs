using System.Diagnostics.CodeAnalysis;

namespace Ecom.Features;

/// <summary>Compares event names so that "Order Completed", "order_completed" and "OrderCompleted" are equal.</summary>
internal sealed class EventNameComparer : IEqualityComparer<string>
{
    private const int End = -1;

    private EventNameComparer()
    {
    }

    public static EventNameComparer Comparer { get; } = new();

    public bool Equals(string? one, string? other)
    {
        if (one is null || other is null)
        {
            return ReferenceEquals(one, other);
        }

        var (at, otherAt) = (0, 0);
        while (true)
        {
            var (letter, otherLetter) = (Next(one, ref at), Next(other, ref otherAt));
            if (letter != otherLetter)
            {
                return false;
            }

            if (letter == End)
            {
                return true;
            }
        }
    }

    public int GetHashCode([DisallowNull] string name)
    {
        var hash = default(HashCode);
        var at = 0;
        while (Next(name, ref at) is var letter and not End)
        {
            hash.Add(letter);
        }

        return hash.ToHashCode();
    }

    private static int Next(string name, ref int at)
    {
        while (at < name.Length)
        {
            var letter = name[at++];
            if (letter is not (' ' or '_' or '-'))
            {
                return char.ToLowerInvariant(letter);
            }
        }

        return End;
    }
}
