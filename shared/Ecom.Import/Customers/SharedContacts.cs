using System.Runtime.InteropServices;
using Ecom.Import.Events;
using Ecom.Import.Mappings;
using Ecom.Import.Tables;

namespace Ecom.Import.Customers;

/// <summary>
/// Finds the e-mail addresses and phone numbers that more than three buyers of a file share, such as the shop's own
/// address on orders by phone. They identify nobody.
/// </summary>
public sealed class SharedContacts
{
    private const int MaxContacts = 400_000;

    private readonly Dictionary<ulong, (ushort First, ushort Second, ushort Third)> _buyers = [];
    private readonly HashSet<ulong> _shared = [];

    public int Count => _shared.Count;

    /// <summary>Returns the value of a field, unless it is a contact that many buyers share.</summary>
    public static string? FindOwn(IReadOnlyList<Record> rows, string target)
    {
        if (rows.With(target) is not { } row)
        {
            return null;
        }

        // A spreadsheet turns many different phone numbers into the same 4.47701E+11.
        var (value, shared) = (row[target]!, row.Table.Export.SharedContacts._shared);
        return (shared.Count > 0 && shared.Contains(Hash(value)))
            || (target == "phone" && value.Contains("E+", StringComparison.OrdinalIgnoreCase)) ? null : value;
    }

    public void Observe(Record row)
    {
        if (row["buyerName"] is { } name)
        {
            var buyer = (ushort)(Hash(TextFolding.Fold(name)) | 1);
            Observe(row[Targets.Email], buyer);
            Observe(row["phone"], buyer);
        }
    }

    private static ulong Hash(string text) => EventJson.ComputeHash(text.ToLowerInvariant());

    private void Observe(string? contact, ushort buyer)
    {
        if (contact is null)
        {
            return;
        }

        // A shared contact is frequent, so it is found again after the memory is freed.
        if (_buyers.Count == MaxContacts)
        {
            _buyers.Clear();
        }

        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_buyers, Hash(contact), out _);
        if (buyer != known.First && buyer != known.Second && buyer != known.Third)
        {
            if (known.Third != 0)
            {
                _shared.Add(Hash(contact));
            }

            known = (buyer, known.First, known.Second);
        }
    }
}
