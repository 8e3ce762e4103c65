using Ecom.Api.Ingestion;

namespace Ecom.Console.Products;

/// <summary>Describes a product of the catalogue.</summary>
internal static class CatalogueText
{
    extension(CatalogueEntry product)
    {
        public bool IsGoods => product.Type == "goods";

        /// <summary>The values of the options, such as "M, blue".</summary>
        public string? Variant => product.Options is null ? null : string.Join(", ", product.Options.Values);
    }
}
