<script>
import { renderSVG } from 'uqr';

let open = $state(false);
const qrCode = () => `data:image/svg+xml,${encodeURIComponent(renderSVG(location.href, { border: 4 }))}`;
</script>

<details bind:open>
  <summary>Show the invitation as a QR code</summary>
  {#if open}
    <img src={qrCode()} alt="The address of this page" />
  {/if}
</details>
