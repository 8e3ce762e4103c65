using Ecom.Recommendation.Products;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Finds the ID under which a model knows a product. That is its group's, unless the model was trained before the
/// product joined the group.
/// </summary>
internal static class ModelIds
{
    /// <summary>Returns the product's ID in the model, or the ID of its group if the model has none.</summary>
    public static string GetModelId(this Catalogue catalogue, string productId, ModelWithIds? model) =>
        catalogue.GetModelId(productId, model, static (model, id) => model?.GetPosition(id) >= 0);

    /// <inheritdoc cref="GetModelId(Catalogue, string, ModelWithIds)"/>
    public static string GetModelId<TModel>(
        this Catalogue catalogue, string productId, TModel model, Func<TModel, string, bool> knows)
    {
        if (knows(model, productId) || catalogue.Find(productId)?.Group is not { } group)
        {
            return productId;
        }

        Product? best = null;
        foreach (var member in knows(model, group.Id) ? [] : group.Members)
        {
            if ((best is null || member.Sales > best.Sales) && knows(model, member.Id))
            {
                best = member;
            }
        }

        return (best ?? group).Id;
    }
}
