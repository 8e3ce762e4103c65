using Ecom.Api.Forecasting;

namespace Ecom.Console.Stock;

/// <summary>The proposals that a planner has selected, and the quantities typed for them.</summary>
internal sealed class ProposalSelection
{
    private Dictionary<Guid, ReorderProposal> _rows = [];

    public ProposalDraft Draft { get; private set; } = new([], []);

    /// <summary>The selected proposals as they were last read.</summary>
    public IReadOnlyCollection<ReorderProposal> Rows => _rows.Values;

    public bool Contains(ReorderProposal row) => _rows.ContainsKey(row.ProposalId);

    /// <summary>Whether the service now proposes another quantity than when the row was selected.</summary>
    public bool IsRevised(ReorderProposal row) => GetProposed(row) != row.Quantity;

    public string? GetText(ReorderProposal row) => Draft.Typed.GetValueOrDefault(row.ProposalId, $"{GetProposed(row)}");

    public int? GetQuantity(ReorderProposal row) => int.TryParse(GetText(row), out var units) ? units : null;

    public void SetText(ReorderProposal row, string? quantity) =>
        (Draft.Typed[row.ProposalId], Draft.Selected[row.ProposalId], _rows[row.ProposalId]) =
            (quantity, row.Quantity, row);

    public void Select(IEnumerable<ReorderProposal> rows, bool isSelected)
    {
        foreach (var row in rows)
        {
            if (isSelected)
            {
                (Draft.Selected[row.ProposalId], _rows[row.ProposalId]) = (GetProposed(row), row);
            }
            else
            {
                Draft.Selected.Remove(row.ProposalId);
                _rows.Remove(row.ProposalId);
            }
        }
    }

    /// <summary>Forgets both the selection and the typed quantities of some rows.</summary>
    public void Remove(params ReorderProposal[] rows)
    {
        Select(rows, false);
        foreach (var row in rows)
        {
            Draft.Typed.Remove(row.ProposalId);
        }
    }

    /// <summary>Takes over the part of a draft whose proposals are still open.</summary>
    /// <returns>The number of selected proposals that are not.</returns>
    public int Restore(ProposalDraft draft, IEnumerable<ReorderProposal> open)
    {
        var known = open.ToLookup(row => row.ProposalId);
        Draft = new(
            draft.Selected.Where(one => known.Contains(one.Key)).ToDictionary(),
            draft.Typed.Where(one => known.Contains(one.Key)).ToDictionary());
        _rows = Draft.Selected.Keys.ToDictionary(id => id, id => known[id].First());
        return draft.Selected.Count - _rows.Count;
    }

    private int GetProposed(ReorderProposal row) => Draft.Selected.GetValueOrDefault(row.ProposalId, row.Quantity);
}

/// <summary>The work on proposals that the browser keeps, by proposal id.</summary>
/// <param name="Selected">The quantities that were proposed when the rows were selected.</param>
/// <param name="Typed">The quantities as they were typed.</param>
internal sealed record ProposalDraft(Dictionary<Guid, int> Selected, Dictionary<Guid, string?> Typed);
